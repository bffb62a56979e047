FROM node:26
WORKDIR /app
COPY . .
RUN npm install --omit=dev
CMD ["npm", "start"]
