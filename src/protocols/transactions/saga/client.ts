import { BankClient } from '../common/bank-client.ts';
import type { ClientContext } from '../../kit/protocol.ts';
import type { SagaConfig } from './config.ts';
import type { SagaObserver } from './observer.ts';

/** Bank client that treats the outcome `committed` as success. */
export class SagaClient extends BankClient {
  constructor(context: ClientContext<SagaConfig, SagaObserver>) {
    super(context, 'committed');
  }
}
