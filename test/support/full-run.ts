/** `SPLITBRAIN_TEST_FULL=1` restores the work that is reduced to keep CI within its time. */
export const IS_FULL_RUN = process.env['SPLITBRAIN_TEST_FULL'] === '1';

/** Returns a number of seeds or random cases: all of them in a full run, and otherwise a third. */
export const scaled = (count: number): number => (IS_FULL_RUN ? count : Math.ceil(count / 3));
