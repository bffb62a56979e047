import {
  localTableBugs,
  sharedTableBugs,
  transferBugs,
} from '../../../../src/protocols/messaging/notification/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('notification', 'notify-nemesis', localTableBugs);
describeMutants('notification', 'notify-two-notifiers-nemesis', [
  ...sharedTableBugs,
  ...transferBugs,
]);
