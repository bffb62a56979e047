import { setTimeout } from 'node:timers/promises';

for (const path of ['first', 'second', 'third']) {
  try {
    const answer = await fetch(`http://greeter:8080/${path}`, {
      signal: AbortSignal.timeout(300),
    });
    const { count, at } = await answer.json();
    console.log(`${answer.headers.get('date')} ${path} ${count} ${at}`);
  } catch (error) {
    console.log(`${path} ${error.name} ${error.cause?.code}`);
  }
  await setTimeout(1_000);
}
