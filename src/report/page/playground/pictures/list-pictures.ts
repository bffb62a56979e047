import { createConsensusPicture } from './consensus/consensus-picture.ts';
import type { CreateLivePicture, LivePicture, Subject } from './live-picture.ts';
import { createLiveLocks } from './locks/live-locks.ts';
import { createLiveTransactions } from './transactions/live-transactions.ts';

const PICTURES: readonly CreateLivePicture[] = [
  createLiveLocks,
  createLiveTransactions,
  createConsensusPicture,
];

/** Creates every picture that applies to a run. */
export function listPictures(subject: Subject): LivePicture[] {
  return PICTURES.flatMap((create) => create(subject) ?? []);
}
