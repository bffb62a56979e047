import { CommitClient } from '../two-phase/index.ts';

/** A client of the bank; it cannot tell two phases from three. */
export class ThreePhaseClient extends CommitClient {}
