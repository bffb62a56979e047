import { createConsensusPicture } from './consensus/consensus-picture.ts';
import type { CreateLivePicture, LivePicture, Subject } from './live-picture.ts';

const PICTURES: readonly CreateLivePicture[] = [createConsensusPicture];

/** Creates every picture that applies to a run. */
export function listPictures(subject: Subject): LivePicture[] {
  return PICTURES.flatMap((create) => create(subject) ?? []);
}
