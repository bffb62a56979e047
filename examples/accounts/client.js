// Sends about ten requests a second: 80% read the balances, and 20% transfer money.
export async function client({ http, record, wait }) {
  for (let request = 1; request <= 40; request += 1) {
    await wait(Math.random() * 200);
    if (Math.random() < 0.8) {
      const reading = record('read');
      try {
        const { status, body } = await http.get('bank', '/accounts');
        if (status === 200) reading.ok(body);
        else reading.fail(`status ${status}`);
      } catch {
        reading.fail('no answer');
      }
    } else {
      const transfer = { from: 'alice', to: 'bob', amount: 1 };
      const sending = record('transfer', null, transfer);
      try {
        const { status } = await http.post('bank', '/transfers', transfer);
        if (status < 300) sending.ok();
        else sending.info(`status ${status}`);
      } catch {
        sending.info('no answer');
      }
    }
  }
}
