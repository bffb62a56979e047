export const MONGODB_URL = 'mongodb://db/app';

export const MONGODB_OPTIONS = {
  maxPoolSize: 5,
  connectTimeoutMS: 3000,
  socketTimeoutMS: 5000,
  serverSelectionTimeoutMS: 5000,
};
