import { z } from 'zod';

// zod tries to compile schemas with `new Function` as soon as the first schema is created, which the page's Content
// Security Policy forbids. Import this module before any module that creates schemas.
z.config({ jitless: true });
