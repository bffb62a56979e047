import assert from 'node:assert';

export async function client({ http, wait }) {
  await wait('100ms');
  await http.post('api', '/orders');
}

export const invariants = {
  'there is one order': async ({ http }) => {
    const { body } = await http.get('api', '/orders');
    assert(body.lastId === 1);
  },
};
