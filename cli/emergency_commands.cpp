#include "cli/command_groups.h"
#include "cli/named_objects.h"
#include "cli/request_view.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

/// Sends the text of the option `--MEMBER`. `done` says the result.
int sendAboutEmergency(Session &session, const Invocation &given, const char *route,
                       const QString &member, const QString &done)
{
    const QString text = given.value(u"--"_s + member);
    if (text.isEmpty())
        stop(u"Give the %1 with --%1. Everybody who may see the request reads it."_s.arg(member));
    session.requireLogin();
    const QString id = lookUpRequest(session, given.argument(u"request"_s));
    // An older server would only say that a path is unknown. Comments came with the same version.
    if (session.get(contract::pathOf(routes::request, {id})).value[u"comment_count"].isUndefined())
        stop(u"This server is too old for emergencies. Upgrade it."_s, exit_codes::refused);
    codec::JsonWriter json;
    json.beginObject().field(member, text).endObject();
    const auto answer =
        session.post(contract::pathOf(route, {id}), json.take(), client::makeIdempotencyKey());
    return showDecided(session, answer.value, done);
}

int approveInEmergency(Session &session, const Invocation &given)
{
    return sendAboutEmergency(session, given, routes::requestEmergency, u"reason"_s,
                              u"Approved in an emergency. One of the approvers must review it."_s);
}

int closeReview(Session &session, const Invocation &given)
{
    return sendAboutEmergency(session, given, routes::requestReview, u"comment"_s,
                              u"Closed the review."_s);
}

} // namespace

std::vector<Command> emergencyCommands()
{
    return {
        {.words = {u"request"_s, u"emergency"_s},
         .positionals = {u"request"_s},
         .options = {{u"--reason"_s, u"TEXT"_s, u"Why the request cannot wait (required)"_s}},
         .help =
             u"Approve a request in an emergency, without votes\n\nYou need the emergency role of "
             u"its "
             u"workflow and a login of the last five minutes. Everybody who may vote is told, and one of them must review it. If the request is not in your lists, give its whole ID."_s,
         .examples =
             {u"sbctl request emergency d68d11b5-4f89-41d3-9a0c-0305e82c3301 --reason \"The shop is down\""_s},
         .run = approveInEmergency},
        {.words = {u"request"_s, u"review"_s},
         .positionals = {u"request"_s},
         .options = {{u"--comment"_s, u"TEXT"_s, u"What you have found (required)"_s}},
         .help = u"Close the review of an emergency\n\nIt is for approvers of the request, except "
                 u"the requester and whoever has used the emergency."_s,
         .examples = {u"sbctl request review d68d11b5 --comment \"It was needed\""_s},
         .run = closeReview}};
}

} // namespace sb::cli
