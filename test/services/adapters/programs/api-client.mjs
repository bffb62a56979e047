export function client({ http }) {
  const call = (name) => async (request) =>
    (await http.post(request.server, `/${name}`, request)).body.result;
  return {
    read: call('read'),
    write: call('write'),
    transfer: call('transfer'),
    audit: call('audit'),
  };
}
