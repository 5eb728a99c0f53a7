// Routes for the web pages, in addition to those in routes.h.
#pragma once

#include <array>

#include <QString>

namespace sb::contract::routes {

inline constexpr char browserLogin[] = "/api/v1/auth/browser-login";
inline constexpr char oidcBrowserLogin[] = "/api/v1/auth/oidc/browser-login";
inline constexpr char securityKeyChallenge[] = "/api/v1/auth/second-factor/security-keys/challenge";

/// The pages that users can open. resources/web/main.js and domain::isPageAddress have the same
/// list.
inline constexpr std::array pages{"/",        "/login",       "/new", "/requests/{id}",
                                  "/secrets", "/secrets/{id}"};
/// Pages for people who can't sign in. The link's secret is appended as the URL fragment.
inline constexpr char enterPage[] = "/enter";
inline constexpr char invitationPage[] = "/invitation";
inline constexpr char pageFile[] = "/web/{file}";

} // namespace sb::contract::routes

namespace sb::contract::query_names {

inline const QString returnTo = QStringLiteral("return_to");

} // namespace sb::contract::query_names
