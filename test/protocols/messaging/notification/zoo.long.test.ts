import {
  ownTableBugs,
  sharedTableBugs,
} from '../../../../src/protocols/messaging/notification/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

describeZoo('notification', 'notify-nemesis', ownTableBugs);
describeZoo('notification', 'notify-two-notifiers-nemesis', sharedTableBugs);
