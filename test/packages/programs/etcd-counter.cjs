// Increments a counter with compare-and-swap, retrying through member failures.
const { Etcd3 } = require('etcd3');

const client = new Etcd3({ hosts: process.env.ETCD.split(',') });

async function main() {
  for (let count = 0; count < 30;) {
    try {
      const { kvs, header } = await client.getAll().prefix('count').exec();
      const revision = kvs[0]?.mod_revision ?? 0;
      const next = client.put('count').value(Number(kvs[0]?.value ?? 0) + 1);
      const { succeeded } = await client.if('count', 'Mod', '==', revision).then(next).commit();
      if (succeeded) count += 1;
      if (header === undefined) throw new Error('no header');
    } catch (error) {
      console.log(error.constructor.name);
    }
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  console.log(`counted ${await client.get('count').string()}`);
  process.exit();
}
void main();
