for (const key of ['alice', 'bob'])
  await fetch('http://api/write', { method: 'POST', body: JSON.stringify({ key, value: 100 }) });
