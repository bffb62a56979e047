/** Test programs, by the way in which they exit. */
export const endings: Readonly<Record<string, string>> = {
  'an empty event loop': `
    process.on('exit', (code) => console.log('exit', code, process.exitCode));
    let more = 2;
    process.on('beforeExit', (code) => {
      console.log('beforeExit', code);
      if (more-- > 0) setTimeout(() => console.log('more'), 5);
    });
    setTimeout(() => console.log('never'), 60_000).unref();
    setInterval(() => {}, 5).unref();`,
  'process.exitCode is set': `
    process.exitCode = 3;
    process.on('exit', (code) => console.log('exit', code));`,
  'the exit code is not an integer': `
    try { process.exitCode = 'x'; } catch (error) { console.log(error.code); }
    try { process.exit(1.5); } catch (error) { console.log(error.code); }
    process.exitCode = '3';`,
  'process.exit in synchronous code': `
    process.on('exit', (code) => { console.log('exit', code); process.exitCode = 9; setTimeout(() => console.log('no'), 1); });
    process.nextTick(() => console.log('no'));
    try { process.exit(4); } catch { console.log('no'); } finally { console.log('no'); }`,
  'process.exit within process.exit': `
    process.on('exit', () => { console.log('exit'); process.exit(5); });
    process.exit(4);`,
  'an uncaught exception': `
    process.on('exit', (code) => console.log('exit', code));
    setTimeout(() => console.log('no'), 10);
    setTimeout(() => { throw new Error('oh'); }, 5);`,
  'an unhandled rejection': `
    process.on('exit', (code) => console.log('exit', code));
    setTimeout(() => console.log('no'), 10);
    Promise.reject(new Error('oh'));`,
  'exceptions with an uncaughtException listener': `
    process.on('uncaughtExceptionMonitor', (error, origin) => console.log('monitor', error.message, origin));
    process.on('uncaughtException', (error, origin) => console.log('caught', error.message, origin));
    process.nextTick(() => { throw new Error('tick'); });
    queueMicrotask(() => { throw new Error('job'); });
    setTimeout(() => { throw new Error('timer'); }, 40);
    setTimeout(() => console.log('goes on'), 40);
    setTimeout(() => setImmediate(() => { throw new Error('immediate'); }), 60);
    setTimeout(() => require('fs').stat('/', () => { throw new Error('stat'); }), 80);
    setTimeout(() => Promise.reject(new Error('rejection')), 100);
    setTimeout(() => console.log('end'), 120);`,
  'process.exit in a promise job': `
    process.on('exit', (code) => console.log('exit', code));
    process.on('unhandledRejection', () => console.log('no'));
    queueMicrotask(() => process.exit(6));
    Promise.resolve().then(() => console.log('no'));`,
  'an uncaughtException listener that throws': `
    process.on('exit', (code) => console.log('exit', code));
    process.on('uncaughtException', () => { throw new Error('again'); });
    setTimeout(() => { throw new Error('timer'); }, 5);`,
  'an unhandledRejection listener that throws in a worker': `
    const source = "process.on('unhandledRejection', (reason) => { throw reason; }); Promise.reject(new Error('oh'));";
    new (require('worker_threads').Worker)(source, { eval: true })
      .on('error', (error) => console.log(error.message))
      .on('exit', (code) => console.log('worker', code));`,
  'rejections with reasons that are not errors': `
    process.on('uncaughtException', (error, origin) => console.log(error.name, error.code, error.message, origin));
    class Custom { toString() { return 'custom'; } }
    for (const reason of [undefined, null, 7, 'text', Symbol('s'), {}, [1], new Map(), new Custom(), Object.create(null), { stack: '' }])
      Promise.reject(reason);`,
  'an exit listener that throws after an uncaught exception': `
    process.on('exit', () => { throw new Error('again'); });
    throw new Error('oh');`,
  'a signal with a listener': `
    process.on('SIGTERM', (name, number) => { console.log(name, number); clearInterval(interval); });
    const interval = setInterval(() => {}, 5);
    process.kill(process.pid, 'SIGTERM');
    console.log('asked');
    process.nextTick(() => console.log('tick'));`,
  'a signal without a listener': `
    process.on('exit', () => console.log('no'));
    setTimeout(() => console.log('no'), 5);
    process.kill(process.pid, 'SIGTERM');`,
  'signal 0 and an unknown signal': `
    console.log(process.kill(process.pid, 0));
    try { process.kill(process.pid, 'SIGNONE'); } catch (error) { console.log(error.code, error.message); }`,
};
