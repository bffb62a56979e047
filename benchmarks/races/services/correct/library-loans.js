// A library with a waiting list. Every change locks the book's row, and a return lends the copy to
// the next reader in the same transaction.
import { DataTypes, Op } from 'sequelize';

import { createApp, listen } from '../lib/express.js';
import { sequelize } from '../lib/sequelize.js';

const { INTEGER, TEXT } = DataTypes;
const Book = sequelize.define('book', { available: INTEGER }, { timestamps: false });
const Loan = sequelize.define('loan', { bookId: INTEGER, reader: TEXT, status: TEXT });

const isOpen = { [Op.ne]: 'returned' };

function withBook(id, work) {
  return sequelize.transaction(async (transaction) => {
    const book = await Book.findByPk(id, { transaction, lock: true, rejectOnEmpty: true });
    return work(book, { transaction });
  });
}

const app = createApp();
app.post('/books/:id/loans', async ({ params, body: { reader } }, response) => {
  const loan = await withBook(params.id, async (book, options) => {
    const where = { bookId: book.id, reader };
    if (await Loan.count({ where: { ...where, status: isOpen }, ...options })) return null;
    const status = book.available > 0 ? 'lent' : 'waiting';
    if (status === 'lent') await book.decrement('available', options);
    return Loan.create({ ...where, status }, options);
  });
  if (loan) response.status(201).json(loan);
  else response.status(409).json({ error: 'you have asked for this book already' });
});
app.post('/books/:id/returns', async ({ params, body: { reader } }, response) => {
  const loan = await withBook(params.id, async (book, options) => {
    const find = (where) =>
      Loan.findOne({ where: { bookId: book.id, ...where }, order: ['id'], ...options });
    const own = await find({ reader, status: isOpen });
    if (own?.status === 'lent') {
      const next = await find({ status: 'waiting' });
      if (next) await next.update({ status: 'lent' }, options);
      else await book.increment('available', options);
    }
    return own?.update({ status: 'returned' }, options);
  });
  if (loan) response.json(loan);
  else response.status(409).json({ error: 'you have no loan of this book' });
});
app.get('/books/:id/loans', async ({ params }, response) => {
  response.json(
    await Loan.findAll({ where: { bookId: params.id, status: isOpen }, order: ['id'] }),
  );
});
listen(app);
