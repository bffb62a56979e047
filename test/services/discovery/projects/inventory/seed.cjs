module.exports = { email: 'admin@example.com', password: 'seeded-password' };
