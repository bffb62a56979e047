/** This module is only imported by a node during a run. */
export const LATE = true;
