import { connect } from 'node:net';

// The channel belongs to cache2. This subscriber ignores everything that the server sends.
connect(6379, 'cache2').resume().write('*2\r\n$10\r\nSSUBSCRIBE\r\n$7\r\n{lobby}\r\n');
