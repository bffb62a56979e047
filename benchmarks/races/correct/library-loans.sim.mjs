import { postgres } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'library-loans',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table books (id serial primary key, available int);
        create table loans (
          id serial primary key, book_id int references books, reader text, status text,
          created_at timestamptz, updated_at timestamptz
        );
        insert into books (available) values (1);`,
    }),
  }),
  async round({ send, id }) {
    await send('POST /books/1/loans', { reader: `reader-${id}` });
    await send('GET /books/1/loans');
    await send('POST /books/1/returns', { reader: `reader-${id}` });
  },
});
