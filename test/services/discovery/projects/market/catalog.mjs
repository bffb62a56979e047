import { createServer } from 'node:http';
import { createSchema, createYoga } from 'graphql-yoga';

const products = [];
const schema = createSchema({
  typeDefs: `
    type Product { id: ID!, title: String! }
    type Query { products: [Product!]! }
    type Mutation { addProduct(title: String!): Product! }
  `,
  resolvers: {
    Query: { products: () => products },
    Mutation: {
      addProduct(_, { title }) {
        products.push({ id: `product-${products.length + 1}`, title });
        return products.at(-1);
      },
    },
  },
});
createServer(createYoga({ schema, graphqlEndpoint: '/data' })).listen(3000);
