#include "shared/client/user_api.h"

#include "shared/client/secret_member.h"
#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

/// The server hashes two passwords at a time, so a call may have to wait.
constexpr std::chrono::seconds passwordAdminTimeout(60);

core::Result<NewUser> newUserFrom(const codec::JsonNode &node)
{
    auto user = api::objectFrom<api::User>(node);
    if (!user)
        return core::failure(user);
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    auto password = reader.secret(u"password");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    NewUser made{.user = std::move(*user)};
    if (password)
        made.password = std::move(*password);
    return made;
}

core::Result<NewInvitation> newInvitationFrom(const codec::JsonNode &node)
{
    auto invitation = api::objectFrom<api::Invitation>(node);
    if (!invitation)
        return core::failure(invitation);
    NewInvitation made{.invitation = std::move(*invitation)};
    if (made.invitation.status != api::InvitationStatus::Shown)
        return made;
    auto url = secretMember(node, u"url");
    if (!url)
        return core::failure(url);
    made.url = std::move(*url);
    return made;
}

core::Result<NewToken> newTokenFrom(const codec::JsonNode &node)
{
    auto token = api::objectFrom<api::ApiToken>(node);
    if (!token)
        return core::failure(token);
    auto secret = secretMember(node, u"token");
    if (!secret)
        return core::failure(secret);
    NewToken made{.token = std::move(*token)};
    made.secret = std::move(*secret);
    return made;
}

} // namespace

UserApi::UserApi(const BrokerClient &broker)
    : me(broker, callAt(routes::me)), list(broker, PagesAt{routes::users}),
      create(
          broker,
          [](const api::User &user, const KeyText &key) {
              ApiCall call = creationAt(routes::users)(user, key);
              call.timeout = passwordAdminTimeout;
              return call;
          },
          newUserFrom),
      edit(broker,
           [](const QUuid &id, const api::UserEdit &wanted) {
               codec::JsonWriter json;
               json.beginObject();
               if (wanted.email)
                   json.field(u"email", *wanted.email);
               // Send the name even if it's empty, because that removes it.
               if (wanted.displayName)
                   json.field(u"display_name", *wanted.displayName);
               json.endObject();
               return change(contract::pathOf(routes::user, id), json.take());
           }),
      setEnabled(broker, switchAt(routes::userEnabled)),
      setPassword(broker,
                  [](const QUuid &id, const core::SecretBytes &password) {
                      codec::JsonWriter json;
                      json.beginObject().key(u"password").utf8(viewOf(password)).endObject();
                      ApiCall call =
                          change(contract::pathOf(routes::userPassword, id), json.take());
                      call.timeout = passwordAdminTimeout;
                      return call;
                  }),
      unlock(broker, callAt(routes::userUnlock, "POST")),
      eraseName(broker, callAt(routes::userEraseName, "POST")),
      invite(broker, creationAt(routes::invitations), newInvitationFrom),
      invitation(broker, callAt(routes::invitation)),
      invitations(broker, PagesAt{routes::invitations}),
      tokens(broker, PagesAt{routes::userTokens}),
      makeToken(
          broker,
          [](const QUuid &userId, const api::NewApiToken &token, const KeyText &key) {
              return creation(contract::pathOf(routes::userTokens, userId), key,
                              api::creationBody(token));
          },
          newTokenFrom),
      revokeToken(broker, deletionAt(routes::userToken))
{}

} // namespace sb::client
