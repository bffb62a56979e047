// Exercises mongoose models, population and transactions.
const mongoose = require('mongoose');

const { Schema } = mongoose;
const options = { timestamps: true };
const Author = mongoose.model(
  'Author',
  new Schema({ name: { type: String, unique: true }, age: Number }, options),
);
const Book = mongoose.model(
  'Book',
  new Schema(
    {
      title: String,
      author: { type: Schema.Types.ObjectId, ref: 'Author' },
      tags: [String],
      price: Schema.Types.Decimal128,
      parts: [{ name: String, pages: Number }],
    },
    options,
  ),
);
const show = (name, value) => console.log(`${name}: ${JSON.stringify(value)}`);

async function main() {
  await mongoose.connect(process.env.MONGODB_URL);
  await Promise.all([Author.init(), Book.init()]);
  const ann = await Author.create({ name: 'ann', age: 30 });
  await Author.create({ name: 'ann' }).catch(({ code }) => show('twice', code));
  const book = await Book.create({
    title: 'one',
    author: ann,
    price: '1.50',
    parts: [{ name: 'first', pages: 10 }],
  });
  book.tags.push('new');
  book.parts[0].pages += 1;
  await book.save();
  const found = await Book.findOne({ tags: 'new' }).populate('author');
  show('found', [found.author.name, String(found.price), found.parts[0].pages]);
  await mongoose.connection.transaction(async (session) => {
    ann.age = 31;
    await ann.save({ session });
    await Book.deleteMany({}, { session });
  });
  show('after', [await Book.countDocuments(), (await Author.findById(ann._id)).age]);
  await Author.aggregate([{ $geoNear: {} }]).catch(({ message }) => show('refused', message));
  process.exit();
}
void main();
