/**
 * The OpenAPI 3.1 document, made from the definition that also checks the requests.
 * @module
 */
import { z } from 'zod'
import { NAMED } from '../api/fields.ts'
import { API_PATH, type Route, ROUTES } from '../api/routes.ts'
import { Failure, KEY_PATTERN } from '../api/schemas.ts'
import { STATUSES } from './http.ts'

const DESCRIPTION = `The service of one member of an alliance. It holds the keys, and does the steps that prepare a transaction.

Every write takes an idempotency key, and takes effect at most once for it. Repeat a request with the same key until you get the status 200, or one from 400 to 499 other than 408 and 429. After any other status, such as 502 or 504 of a proxy, or without an answer, it may still take effect.`

const FAILURES: Readonly<Record<number, string>> = {
  400: 'A value is missing or has the wrong form.',
  401: 'The request has no valid token.',
  403: 'The role of the caller does not allow it.',
  404: 'A name is unknown, or fits several things.',
  405: 'The route has another method.',
  409: 'The idempotency key belongs to another request.',
  413: 'The body is too large.',
  422: 'The chain does not allow it. An operation has had no effect.',
  429: 'A limit is reached. Repeat the request later.',
  503: 'The service cannot answer now. Repeat the request with the same key.',
}

const KEY = {
  name: 'Idempotency-Key',
  in: 'header',
  required: true,
  description:
    'Your name for this operation, unique in the group for all callers of the member. It never expires. Quotes around it are no part of it.',
  schema: { type: 'string', pattern: KEY_PATTERN.source },
}
const OPTIONS = { io: 'input', unrepresentable: 'any' } as const
const uri = (id: string): string => `#/components/schemas/${id}`

/** Removes the keywords that client generators misread. For example, they take `readOnly` for a field that no request may have. */
const tidied = (schema: object): Record<string, unknown> =>
  JSON.parse(
    JSON.stringify(schema, (name, value: unknown) =>
      /^(?:\$schema|\$id|readOnly|propertyNames)$/.test(name) ? undefined : value,
    ),
  )

function contentOf(form: NonNullable<Route['body']>): object {
  return form === 'content'
    ? { 'application/octet-stream': { schema: { type: 'string', format: 'binary' } } }
    : { 'application/json': { schema: { $ref: uri(NAMED.get(form)?.id ?? '') } } }
}

function operationOf(operationId: string, route: Route): object {
  const parameters = Object.entries(route.parameters).map(([name, form]) => {
    const { description, ...schema } = tidied(z.toJSONSchema(form, OPTIONS))
    const isInPath = route.path.includes(`{${name}}`)
    return {
      name,
      in: isInPath ? 'path' : 'query',
      required: !form.safeParse(undefined).success,
      description,
      schema,
    }
  })
  const content = contentOf(route.answer)
  const failures = [...new Set(Object.values(STATUSES))].map((status) => [
    status,
    { description: FAILURES[status], content: contentOf(Failure) },
  ])
  return {
    operationId,
    summary: route.summary,
    description: `Needs the right "${route.right}".`,
    tags: ['service'],
    parameters: route.isWrite ? [...parameters, KEY] : parameters,
    ...(route.body && {
      requestBody: { required: route.body !== 'content', content: contentOf(route.body) },
    }),
    responses: {
      200: {
        description:
          route.reportsOutcome && operationId !== 'declineOperation'
            ? 'Each operation of the request has succeeded.'
            : 'The answer.',
        content,
      },
      ...(route.reportsOutcome && {
        202: { description: 'The request is stored, and an outcome is not known yet.', content },
      }),
      ...Object.fromEntries(failures),
      431: { description: 'The address and the headers have more than 64 KiB.' },
    },
  }
}

/** The definition of the HTTP API of the service, from which tools generate clients. */
export function openApiDocument(): object {
  const paths: Record<string, Record<string, object>> = {}
  for (const [name, route] of Object.entries(ROUTES))
    (paths[route.path] ??= {})[route.method.toLowerCase()] = operationOf(name, route)
  return {
    openapi: '3.1.0',
    info: {
      title: 'The service of a member of bcos-ts',
      version: '1',
      description: DESCRIPTION,
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    servers: [{ url: API_PATH }],
    security: [{ token: [] }],
    paths,
    components: {
      securitySchemes: { token: { type: 'http', scheme: 'bearer' } },
      schemas: tidied(z.toJSONSchema(NAMED, { ...OPTIONS, uri }).schemas),
    },
  }
}
