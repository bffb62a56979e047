// The fixed service: one statement checks and takes the seat atomically.
import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const app = express();

app.post('/seats/:id', express.json(), async (request, response) => {
  const { rowCount } = await pool.query(
    'update seat set holder = $1 where id = $2 and holder is null',
    [request.body.who, request.params.id],
  );
  return response.status(rowCount === 1 ? 201 : 409).end();
});

app.listen(3000);
