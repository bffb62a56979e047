import { BankClient } from '../common/bank-client.ts';
import type { ClientContext } from '../../kit/protocol.ts';
import type { TccConfig } from './config.ts';
import type { TccObserver } from './observer.ts';

/** Bank client that treats the outcome `confirm` as success. */
export class TccClient extends BankClient {
  constructor(context: ClientContext<TccConfig, TccObserver>) {
    super(context, 'confirm');
  }
}
