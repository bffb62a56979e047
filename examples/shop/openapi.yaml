openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
security: [{ session: [] }]
paths:
  /login:
    post:
      security: []
      requestBody:
        content:
          application/json:
            example: { email: ada@example.com, password: correct-horse }
      responses:
        '200':
          description: A new session
          content:
            application/json:
              schema: { type: object, properties: { token: { type: string } } }
        '401': { description: Wrong credentials }
  /orders:
    post:
      requestBody:
        content:
          application/json:
            example: { product: ticket }
      responses:
        '201': { description: Accepted. The worker charges the order later. }
        '409': { description: Sold out }
    get:
      responses:
        '200': { description: The user's orders }
components:
  securitySchemes:
    session: { type: http, scheme: bearer }
