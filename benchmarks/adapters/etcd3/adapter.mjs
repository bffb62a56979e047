import { Etcd3 } from 'etcd3';

export function client({ servers, timeoutMs }) {
  const etcd = new Etcd3({ hosts: servers.map((host) => `http://${host}:2379`) });
  const ttl = timeoutMs / 1000;
  return {
    withLock: (key, work) =>
      etcd
        .lock(key)
        .ttl(ttl)
        .do(() => work()),
  };
}
