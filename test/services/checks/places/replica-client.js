// Client 0 writes and client 1 reads. The responses are JSON without a Content-Type header.
export async function client({ id, http, record, wait }) {
  for (let value = 1; value <= 4; value += 1) {
    await wait('150ms');
    if (id === 0) {
      const writing = record('write', 'x', value);
      await http.post('store', '/', value);
      writing.ok();
    } else {
      const reading = record('read', 'x');
      reading.ok((await http.get('store', '/')).body);
    }
  }
}
