import { bugs } from '../../../../src/protocols/messaging/queue/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('messaging', 'mq-nemesis', bugs);
