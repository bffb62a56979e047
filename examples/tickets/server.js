// Sells seats and stores their holders in PostgreSQL. The bug: a race between select and update.
import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const app = express();

app.post('/seats/:id', express.json(), async (request, response) => {
  const { id } = request.params;
  const { rows } = await pool.query('select holder from seat where id = $1', [id]);
  if (rows[0].holder !== null) return response.status(409).json(rows[0]);
  await pool.query('update seat set holder = $1 where id = $2', [request.body.who, id]);
  return response.status(201).json({ holder: request.body.who });
});

app.listen(3000);
