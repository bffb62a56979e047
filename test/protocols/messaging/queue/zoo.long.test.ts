import { bugs } from '../../../../src/protocols/messaging/queue/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

describeZoo('messaging', 'mq-nemesis', bugs);
