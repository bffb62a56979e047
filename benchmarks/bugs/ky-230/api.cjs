const exported = require('ky/umd');

const ky = exported.default ?? exported;
const isOutage = ({ name, message }) =>
  ['HTTPError', 'TimeoutError', 'AbortError'].includes(name) || message === 'fetch failed';

require('../../common/serve.cjs')({
  async 'POST /contacts'(name) {
    try {
      // By default, ky retries a PUT after a network error or a status such as 429 or 503.
      await ky.put(`http://crm/contacts/${name}`, { json: { name }, timeout: 5000 });
      return { isSaved: true };
    } catch (error) {
      if (!isOutage(error)) throw error;
      return { isSaved: false };
    }
  },
});
