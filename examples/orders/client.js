// Places five orders, then reads the list to see whether the shop still has them.
export async function client({ id, http, record, wait }) {
  const recovery = wait('6s');
  for (let number = 1; number <= 5; number += 1) {
    await wait('200ms');
    const order = `${id}-${number}`;
    const ordering = record('add', 'orders', order);
    try {
      const { status } = await http.post('shop', '/orders', order);
      if (status === 201) ordering.ok();
      else ordering.info(`status ${status}`);
    } catch {
      ordering.info('no answer'); // The shop may have accepted the order anyway.
    }
  }
  await recovery;
  const reading = record('read', 'orders');
  try {
    const { status, body } = await http.get('shop', '/orders');
    if (status === 200) reading.ok(body);
    else reading.fail(`status ${status}`);
  } catch {
    reading.fail('no answer');
  }
}
