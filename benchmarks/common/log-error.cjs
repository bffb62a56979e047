/** A listener for the `error` events of a client that recovers by itself. */
module.exports = (error) => console.error(error?.message);
