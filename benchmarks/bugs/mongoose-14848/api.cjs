const mongoose = require('mongoose');

const options = { versionKey: false, autoIndex: false, autoCreate: false };
const line = new mongoose.Schema({ name: String });
const Cart = mongoose.model('Cart', new mongoose.Schema({ _id: String, lines: [line] }, options));
const Total = mongoose.model('Total', new mongoose.Schema({ _id: String, sold: Number }, options));

mongoose.connection.on('error', require('../../common/log-error.cjs'));
const connect = () =>
  mongoose.connect('mongodb://db/shop', { socketTimeoutMS: 5000 }).catch(connect);
connect();

require('../../common/serve.cjs')({
  async 'POST /items'(name) {
    const owner = name.split('-')[0];
    const cart = await Cart.findByIdAndUpdate(
      owner,
      { $setOnInsert: { lines: [] } },
      { upsert: true, new: true },
    );
    cart.lines.push({ name });
    await mongoose.connection.transaction(async (session) => {
      await cart.save({ session });
      await Total.updateOne({ _id: 'all' }, { $inc: { sold: 1 } }, { session, upsert: true });
    });
  },
});
