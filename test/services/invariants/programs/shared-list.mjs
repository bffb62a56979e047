const accepted = [];

export async function client({ http, wait }) {
  await wait('100ms');
  accepted.push((await http.post('api', '/orders')).body.id);
}

export const invariants = {
  'no order is accepted': () => {
    for (const id of accepted) if (id > 0) return false;
  },
};
