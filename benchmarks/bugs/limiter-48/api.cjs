// Admits five searches a second, and reports the rate that it has measured.
const { promisify } = require('node:util');
const { RateLimiter } = require('limiter');

const limiter = new RateLimiter(5, 'second', true);
const removeTokens = promisify(limiter.removeTokens).bind(limiter);
let admittedAt = [];

require('../../common/serve.cjs')({
  async 'POST /searches'() {
    const arrivalMs = performance.now();
    const isAdmitted = (await removeTokens(1)) >= 0;
    admittedAt = admittedAt.filter((timeMs) => arrivalMs - timeMs <= 1000);
    if (isAdmitted) admittedAt.push(performance.now());
    return { isAdmitted, rate: admittedAt.length };
  },
});
