/** Checks the documentation, the deployment files and the rules that span modules. */
@NullMarked
package io.membership.repository;

import org.jspecify.annotations.NullMarked;
