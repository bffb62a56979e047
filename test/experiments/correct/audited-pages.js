// Contacts, listed in pages with a total from a second query. The audit log is best effort: its
// failure never fails a request.
import { connectMongodb, connectRedis } from '../services/lib/connections.js';
import { logError, serve } from '../services/lib/serve.js';

const PAGE_SIZE = 4;
const contacts = (await connectMongodb()).collection('contacts');
const redis = connectRedis();

function audit(action, subject) {
  redis
    .xadd('audit', 'MAXLEN', '~', 1000, '*', 'action', action, 'subject', subject)
    .catch(logError);
}

serve({
  async 'POST /contacts'({ body: { name } }) {
    const contact = { name, createdAt: new Date() };
    await contacts.insertOne(contact);
    audit('contact.created', String(contact._id));
    return [201, contact];
  },
  async 'GET /contacts'({ query }) {
    const page = Number(query.get('page') ?? 1);
    const range = { sort: { _id: -1 }, skip: (page - 1) * PAGE_SIZE, limit: PAGE_SIZE };
    const items = await contacts.find({}, range).toArray();
    const total = await contacts.countDocuments();
    audit('contacts.listed', `page ${page}`);
    return [200, { items, page, total, pageCount: Math.ceil(total / PAGE_SIZE) }];
  },
});
