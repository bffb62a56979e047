// The program of `CliProcess`. It runs each command that it receives, and replies with the result.
const { runInProcess, unloadUserCode } = await import(process.argv[2]);

// A command keeps its signal handlers until the process exits.
process.setMaxListeners(0);
process.on('disconnect', () => process.exit());
process.on('message', async ({ folder, args, env, unloads }) => {
  if (unloads) await unloadUserCode();
  process.chdir(folder);
  for (const name of Object.keys(process.env))
    if (!(name in env)) Reflect.deleteProperty(process.env, name);
  Object.assign(process.env, env);
  process.send(await runInProcess(args));
});
