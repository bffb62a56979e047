import { once } from 'node:events';
import { connect } from 'node:http2';

export async function client({ wait }) {
  await wait('100ms');
  const session = connect('https://web', { rejectUnauthorized: false });
  for (let turn = 0; turn < 2; turn += 1)
    await once(
      session.request({ ':method': 'POST', ':path': '/Shop/Buy' }).end().resume(),
      'close',
    );
  session.close();
}
