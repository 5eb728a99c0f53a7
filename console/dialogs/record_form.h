// The form that creates or edits an object.
#pragma once

#include "console/dialogs/edit_dialog.h"
#include "console/dialogs/form_fields.h"

namespace sb::console {

template <typename T> struct FormCalls
{
    std::function<void(const QUuid &, QObject *, client::PeopleCallback<client::Versioned<T>>)>
        get{};
    std::function<void(const T &, const QString &key, QObject *, client::PeopleCallback<T>)>
        create{};
    std::function<void(const T &, const QByteArray &tag, QObject *, client::PeopleCallback<void>)>
        replace{};
};

template <typename T> class RecordForm final : public FormFields<T, EditDialog<T>>
{
public:
    /// An `object` without an ID is new. Add the fields, and then call `start`.
    RecordForm(const QString &name, const QString &title, const QString &sendText, const T &object,
               QWidget *parent)
        : FormFields<T, EditDialog<T>>(title, sendText, object.id.isNull(), parent),
          m_object(object)
    {
        this->setObjectName(name);
    }

    RecordForm *start(int width, FormCalls<T> calls)
    {
        m_calls = std::move(calls);
        this->setMinimumWidth(width);
        this->begin(m_object);
        return this;
    }

protected:
    using typename EditDialog<T>::Versioned;

    void fetch(QObject *context, client::PeopleCallback<Versioned> callback) override
    {
        m_calls.get(m_object.id, context, std::move(callback));
    }

    void fill(const T &object) override { this->fillFields(object); }

    std::optional<T> read(const T &base) override
    {
        return this->isValid() ? std::optional(this->typed(base)) : std::nullopt;
    }

    [[nodiscard]] std::vector<Fact> describe(const T &object) const override
    {
        return this->factsOf(object);
    }

    void create(const T &object, QObject *context, client::PeopleCallback<void> done) override
    {
        m_calls.create(object, this->key().text(), context,
                       [this, done = std::move(done)](client::Answer<T> answer) {
                           if (!answer)
                               return done(client::noAnswer(answer));
                           Q_EMIT this->made(answer->id);
                           done({});
                       });
    }

    void replace(const T &object, const QByteArray &entityTag, QObject *context,
                 client::PeopleCallback<void> done) override
    {
        m_calls.replace(object, entityTag, context, std::move(done));
    }

private:
    FormCalls<T> m_calls;
    T m_object;
};

} // namespace sb::console
