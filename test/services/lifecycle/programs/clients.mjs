export async function setup({ http }) {
  return { startMs: (await http.get('api', '/')).body.startMs };
}

export async function client({ http, data }) {
  const { body } = await http.get('api', '/');
  if (body.startMs !== data.startMs) throw new Error('wrong data');
}
