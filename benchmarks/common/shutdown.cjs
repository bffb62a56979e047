/** Awaits `drain` on SIGTERM, and then exits. */
module.exports = function onShutdown(drain) {
  process.once('SIGTERM', async () => {
    try {
      await drain();
    } catch (error) {
      console.error(error.message);
    }
    process.exit(0);
  });
};
