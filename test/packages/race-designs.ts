export const FOLDER = 'test/packages/races';
export const PASSED = { exitCode: 0, violated: [] };

/** Each design, the first experiment that shows its bug, and a part of the report. */
export const DESIGNS: readonly (readonly [string, number, string])[] = [
  ['busy-refusal', 1, 'got 503'],
  ['minute-flush', 1, 'POST /views and overlapping'],
  ['new-item', 1, 'GET /uploads/* this run slug: none'],
  ['parallel-jobs', 1, 'POST /points and overlapping'],
  ['recounted-likes', 2, 'only in part'],
  ['ship-or-cancel', 1, 'ship-or-cancel.js:9'],
  ['socket-votes', 1, 'Two overlapping requests SEND /polls vote'],
];
