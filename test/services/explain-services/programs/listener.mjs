import { request } from 'node:http';
import { connect } from 'node:net';

// Each of the two connections gets every message.
for (let count = 0; count < 2; count += 1)
  connect(6379, 'cache')
    .on('data', (data) => {
      const [id] = /a-\d/.exec(data) ?? [];
      if (id !== undefined) request('http://mail/mails', { method: 'POST' }).end(id);
    })
    .write('*2\r\n$9\r\nSUBSCRIBE\r\n$6\r\norders\r\n');

setTimeout(() => {
  connect(6379, 'cache').write('*3\r\n$7\r\nPUBLISH\r\n$6\r\norders\r\n$3\r\na-1\r\n');
}, 500);

process.on('SIGTERM', () => {
  throw new Error('not drained');
});
