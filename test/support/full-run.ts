/**
 * `SPLITBRAIN_TEST_FULL=1` restores the seed counts that are reduced to keep CI within its time.
 */
export const IS_FULL_RUN = process.env['SPLITBRAIN_TEST_FULL'] === '1';
