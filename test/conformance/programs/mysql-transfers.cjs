const { setTimeout: pause } = require('node:timers/promises');

const mysql = require('mysql2/promise');

const pool = mysql.createPool({ uri: 'mysql://app:secret@db/bank', connectionLimit: 3 });

/**
 * Transfers 1 between two random accounts. The lock order varies, so transactions block or
 * deadlock.
 */
async function transfer() {
  const from = 1 + Math.floor(Math.random() * 4);
  const to = 1 + ((from + Math.floor(Math.random() * 3)) % 4);
  const connection = await pool.getConnection();
  try {
    await connection.beginTransaction();
    const [rows] = await connection.execute('select amount from account where id = ? for update', [
      from,
    ]);
    await connection.execute('update account set amount = ? where id = ?', [
      rows[0].amount - 1,
      from,
    ]);
    await pause(Math.random() * 10);
    await connection.query('update account set amount = amount + 1 where id = ?', [to]);
    const [made] = await connection.query('insert into transfer (source) values (?)', [from]);
    await connection.commit();
    console.log('moved', from, to, made.insertId);
    connection.release();
  } catch (error) {
    console.log(error.code);
    connection.destroy();
  }
}

async function work() {
  for (;;) {
    await transfer().catch((error) => console.log('no connection', error.code));
    await pause(20);
  }
}

for (let worker = 0; worker < 3; worker += 1) void work();
