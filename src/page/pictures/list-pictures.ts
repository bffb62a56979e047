import { findViolation } from '../model/stated-cause.ts';
import { createConsensusPicture } from './consensus/consensus-picture.ts';
import { createHistoryPicture } from './history/history-picture.ts';
import type { CreateLivePicture, LivePicture, PictureInput } from './live-picture.ts';
import { createLoadPicture } from './load/load-picture.ts';
import { createLiveLocks } from './locks/live-locks.ts';
import { createReplicasPicture } from './replicas/replicas-picture.ts';
import { createLiveTransactions } from './transactions/live-transactions.ts';

const PICTURES: readonly CreateLivePicture[] = [
  createLiveLocks,
  createLiveTransactions,
  createConsensusPicture,
  createReplicasPicture,
  createLoadPicture,
  createHistoryPicture,
];

/** Creates every picture that applies to a run. */
export function listPictures(input: PictureInput): LivePicture[] {
  const subject = input.subject ?? findViolation(input.run.model.data.head)?.subject;
  return PICTURES.flatMap((create) => create({ ...input, subject }) ?? []);
}
