// Stores items in a replica set, and fails fast while it is disconnected.
const mongoose = require('mongoose');

const Item = mongoose.model('Item', new mongoose.Schema({ _id: String }));

function getItems() {
  if (mongoose.connection.readyState !== 1) throw new Error('the database is disconnected');
  return Item;
}

mongoose.connection.on('error', (error) => console.error(error.message));
mongoose
  .connect('mongodb://db1,db2,db3/shop?replicaSet=rs0&w=majority', {
    autoIndex: false,
    bufferMaxEntries: 0,
    useNewUrlParser: true,
    useUnifiedTopology: true,
    socketTimeoutMS: 5000,
  })
  .then(
    () =>
      require('../../common/serve.cjs')({
        'POST /items': (name) => getItems().create({ _id: name }),
        'GET /items': () => getItems().distinct('_id'),
      }),
    // The supervisor starts the service again.
    () => process.exit(1),
  );
