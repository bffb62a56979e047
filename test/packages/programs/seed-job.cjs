// A job that stores one random value in the server `db`.
const { connect } = require('node:net');

const value = String(Math.random());
const SQL = `create table item (id serial, value text); insert into item (value) values ('${value}')`;

function createPacket(sequence, ...parts) {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from([body.length, 0, 0, sequence]), body]);
}

const JOBS = {
  async postgres() {
    const client = new (require('pg').Client)('postgres://user@db/test');
    await client.connect();
    await client.query(SQL);
    await client.end();
  },
  mysql() {
    // The flags are CONNECT_WITH_DB, PROTOCOL_41 and SECURE_CONNECTION.
    const login = createPacket(1, [8, 0x82, 0, 0], Buffer.alloc(28), 'user\0\0test\0');
    const packets = [login, ...SQL.split('; ').map((text) => createPacket(0, [3], text))];
    const socket = connect(3306, 'db').on('data', () => {
      if (packets.length > 0) socket.write(packets.shift());
      else socket.end();
    });
  },
  async mongodb() {
    const client = new (require('mongodb').MongoClient)('mongodb://db');
    await client.db('test').collection('item').insertOne({ value });
    await client.close();
  },
};

void JOBS[process.argv[2]]();
