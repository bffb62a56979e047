import { connect } from 'node:net';

// Like a database driver, this replaces the end of an idle connection with an error of its own.
const fail = () => {
  throw new Error('connection lost');
};
connect(6379, 'cache')
  .on('error', () => {})
  .on('close', () => (process.env.LATER ? setTimeout(fail, 500) : setImmediate(fail)))
  .resume()
  .write('*2\r\n$3\r\nGET\r\n$1\r\nx\r\n');
