// A job that stores one random value in the server `db`.

const value = String(Math.random());
const SQL = `create table item (id serial, value text); insert into item (value) values ('${value}')`;

const JOBS = {
  async postgres() {
    const client = new (require('pg').Client)('postgres://user@db/test');
    await client.connect();
    await client.query(SQL);
    await client.end();
  },
  async mongodb() {
    const client = new (require('mongodb').MongoClient)('mongodb://db');
    await client.db('test').collection('item').insertOne({ value });
    await client.close();
  },
};

void JOBS[process.argv[2]]();
