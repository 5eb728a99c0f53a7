// The server of set_broker.h, with the environments shop/dev and shop/prod, which own `dev/` and
// `prod/`, and short forms of the calls about confirmations.
#pragma once

#include "tests/server/requests/sets/set_broker.h"

namespace sb::test::set_broker {

inline QJsonObject successOf(const Reply &reply)
{
    if (reply.status >= 300)
        qFatal("the call was refused: %s", reply.body.constData());
    return reply.object();
}

class DecisionBroker : public SetBroker
{
public:
    DecisionBroker()
    {
        const QJsonValue project = create(u"/projects"_s, {{u"name"_s, u"shop"_s}}).value(u"id");
        for (const QString &name : {u"dev"_s, u"prod"_s}) {
            const QString id =
                create(u"/environments"_s,
                       {{u"project_id"_s, project}, {u"name"_s, name}, {u"type"_s, name}})
                    .value(u"id")
                    .toString();
            const QJsonObject target{{u"provider_type"_s, u"vault"_s},
                                     {u"secret_ref_prefix"_s, QString(name + u'/')}};
            successOf(send("PUT", u"/environments/%1/targets"_s.arg(id),
                           {{u"targets"_s, QJsonArray{target}}}));
        }
        addUser(oncall, {oncall});
    }

    Reply tryPreview(const QStringList &ids, QJsonObject more = {}, const QString &who = approver)
    {
        if (!more.contains(u"action"))
            more.insert(u"action"_s, u"approve"_s);
        more.insert(u"request_ids"_s, QJsonArray::fromStringList(ids));
        return send("POST", u"/decisions/preview"_s, more, who);
    }

    QJsonObject preview(const QStringList &ids, const QJsonObject &more = {},
                        const QString &who = approver)
    {
        return successOf(tryPreview(ids, more, who));
    }

    void comment(const QString &id, const QString &who, const QString &text)
    {
        successOf(act(u"comments"_s, id, who, {{u"text"_s, text}}));
    }

    QStringList submitEach(const QStringList &refs)
    {
        QStringList ids;
        for (const QString &ref : refs)
            ids.append(submitId(changeOf(ref)));
        return ids;
    }

    const QString oncall = u"oncall"_s;
};

inline QJsonObject seeing(const QJsonObject &preview)
{
    return {{u"seen"_s, preview.value(u"token")}};
}

inline QJsonObject toDo(const QString &action)
{
    return {{u"action"_s, action}};
}

/// Returns the IDs of the items, or only of those for which `flag` is true or a text.
inline QStringList itemIds(const QJsonObject &preview, const QString &flag = {})
{
    QStringList ids;
    for (const QJsonValue item : preview.value(u"items").toArray()) {
        if (flag.isEmpty() || item[flag].toBool() || item[flag].isString())
            ids.append(item[u"request"][u"id"].toString());
    }
    return ids;
}

/// Returns one member of each concern, or only of those for which `flag` is true.
inline QStringList ofConcerns(const QJsonObject &preview, const QString &member,
                              const QString &flag = {})
{
    QStringList texts;
    for (const QJsonValue concern : preview.value(u"concerns").toArray()) {
        if (flag.isEmpty() || concern[flag].toBool())
            texts.append(concern[member].toString());
    }
    return texts;
}

inline bool isUnseen(const Reply &reply)
{
    return reply.status == 412 && pointerOf(reply) == "/seen"_L1;
}

} // namespace sb::test::set_broker
