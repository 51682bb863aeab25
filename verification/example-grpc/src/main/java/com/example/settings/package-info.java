/** A store of settings with a primary and a backup, over gRPC. */
@NullMarked
package com.example.settings;

import org.jspecify.annotations.NullMarked;
