import { channel } from 'node:diagnostics_channel';

export function client({ http }) {
  channel('splitbrain:mark').publish('in the adapter');
  return {
    read: async ({ server }) => JSON.parse((await http.get(server, '/')).body),
    write: ({ server, value }) => http.put(server, `/${value}`),
  };
}
