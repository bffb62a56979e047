export async function client({ http, wait }) {
  for (const nickname of ['ada', 'grace']) {
    await wait(200);
    await http.post('api', '/members', { nickname }).catch(() => null);
    await http.get('api', '/members').catch(() => null);
  }
}
